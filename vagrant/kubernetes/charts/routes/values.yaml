# An image with bash and ip.
tools: ""
# The address and the network of the pods, by the name of each node.
nodes: {}
