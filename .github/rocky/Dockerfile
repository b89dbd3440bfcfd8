FROM rockylinux/rockylinux:9
RUN dnf -y install systemd openssh-server sudo iproute procps-ng && systemctl enable sshd && : >/etc/machine-id
# On an Ubuntu host, AppArmor lets PAM's helper read only a shadow file whose mode allows it.
RUN chmod 0400 /etc/shadow
COPY key.pub /root/.ssh/authorized_keys
STOPSIGNAL SIGRTMIN+3
# Docker mounts its own /etc/hosts, which cannot be replaced.
CMD umount /etc/hosts && { [ -s /etc/hosts ] || echo '127.0.0.1 localhost' >/etc/hosts; } && exec /usr/sbin/init
