# What rpm must believe to be on a node that Debian's packages made: names alone, no files.
# Without them every install ends with 'nothing provides /bin/sh'.
Name: centos-stream-release
Version: 9.0
Release: 1.el9
Summary: Says that this node is CentOS Stream 9
License: MIT
BuildArch: noarch
AutoReqProv: no
Provides: system-release = 9
Provides: system-release(releasever) = 9
Provides: centos-release = 9
Provides: base-module(platform:el9)
%define name_of() \
%package -n %{1} \
Version: %{2} \
Summary: Stands for the files that Debian's packages brought \
Provides: %{?3}%{!?3:lab-base(%{1})} \
%description -n %{1} \
A name for rpm: the files came with Debian's packages when the root image was made. \
%files -n %{1}
%description
A name for rpm: the files came with Debian's packages when the root image was made.
%files

%name_of filesystem 3.16
%name_of setup 2.13
%name_of basesystem 11
%name_of glibc 2.36 libc.so.6()(64bit)
%name_of libgcc 12.2 libgcc_s.so.1()(64bit)
%name_of libstdc++ 12.2 libstdc++.so.6()(64bit)
%name_of zlib 1.2.13 libz.so.1()(64bit)
%name_of bash 5.2 /bin/sh
%name_of coreutils 9.1 /usr/bin/env
%name_of util-linux 2.38 /usr/bin/mount
%name_of shadow-utils 4.13 /usr/sbin/useradd
%name_of procps-ng 4.0 /usr/sbin/sysctl
%name_of systemd 252 /usr/bin/systemctl
%name_of kmod 30 /usr/sbin/modprobe
%name_of iproute 6.1 /usr/sbin/ip
%name_of iptables-nft 1.8.9 iptables
%name_of sudo 1.9.13 /usr/bin/sudo
%name_of openssh-server 9.2 /usr/sbin/sshd
%name_of gawk 5.1 /usr/bin/awk
%name_of grep 3.8 /usr/bin/grep
%name_of sed 4.9 /usr/bin/sed
%name_of gzip 1.12 /usr/bin/gzip
%name_of xz 5.4 /usr/bin/xz
%name_of python3 3.11 /usr/bin/python3
%name_of rpm 4.18 /usr/bin/rpm
%name_of dnf 4.14 /usr/bin/dnf
%name_of yum 4.14 /usr/bin/yum
%name_of firewalld 1.3.3 /usr/bin/firewall-cmd
%name_of policycoreutils 3.4 /usr/sbin/restorecon
%name_of libselinux-utils 3.4 /usr/sbin/getenforce
