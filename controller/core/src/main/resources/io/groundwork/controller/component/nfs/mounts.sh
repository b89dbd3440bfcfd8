#!/bin/sh
# Written by Groundwork; its next run undoes what is changed here.
# Starts the NFS mounts of the inventory that are missing. systemd tries each only once at boot.
while read -r source path _ options _; do
  case $source in '#'*) continue ;; esac
  case $options in *,x-groundwork=*) ;; *) continue ;; esac
  if grep -qF " $path nfs" /proc/self/mounts; then continue; fi
  if [ -n "$(ls -A -I lost+found "$path")" ]; then
    echo "$path is not mounted, because that would hide its files"
  else
    systemctl start --no-block "$path"
  fi
done </etc/fstab
