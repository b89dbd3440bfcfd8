apiVersion: v2
name: routes
description: A pod network for tests, with a bridge on each node and routes between the nodes
version: 1.0.0
