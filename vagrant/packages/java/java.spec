%define __os_install_post %{nil}
%define _build_id_links none
%define _binary_payload w0.ufdio
%define whole 17-openjdk-%{version}-%{release}.%{_arch}

Name: java-17-openjdk-headless
Version: %{java_version}
Release: 1.el9
Summary: The lab's JDK in Red Hat's directories
License: GPL-2.0-only WITH Classpath-exception-2.0
AutoReqProv: no

%description
Each version has its own directory. The links through /etc/alternatives lead to the latest.

%install
mkdir -p %{buildroot}/usr/lib/jvm/java-%{whole}
tar -C %{buildroot}/usr/lib/jvm/java-%{whole} --strip-components 1 --exclude jmods -xf %{tarball}
ln -s java-%{whole} %{buildroot}/usr/lib/jvm/jre-%{whole}

%post
for name in jre jre-openjdk jre-17 jre-17-openjdk; do
  ln -sfn /usr/lib/jvm/jre-%{whole} /etc/alternatives/${name//-/_}
  ln -sfn /etc/alternatives/${name//-/_} /usr/lib/jvm/$name
done

%postun
[ "$1" != 0 ] || rm -f /usr/lib/jvm/jre* /etc/alternatives/jre*

%files
/usr/lib/jvm/*
