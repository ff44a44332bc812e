# Packs what root.cmake has laid out; packaging/package runs both.
%global __os_install_post %{nil}
%global _build_id_links none
%global _binary_payload w9.zstdio
%global _rpmfilename %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1

Name: howdahctl
Version: %{howdah_version}
Release: %{howdah_release}
Summary: Highly available PostgreSQL clusters, from the command line
License: MIT, and those of its libraries in /usr/share/licenses/howdahctl
Vendor: The Howdah developers
# It needs no library of the system, and offers its own to nobody.
AutoReqProv: no
Recommends: openssh-clients

%description
Deploys PostgreSQL with Patroni, etcd, HAProxy and pgBackRest on your own
hosts, over SSH, and tends it afterwards: status, switchover, backups,
restoring, recovery. Every file and command is shown before anything changes.
The hosts need no agent, and this program no desktop.

%install
mkdir -p %{buildroot}
cp -a %{_topdir}/root/. %{buildroot}

%files
/usr/bin/howdahctl
/usr/lib64/howdahctl
/usr/share/bash-completion/completions/howdahctl
/usr/share/fish/vendor_completions.d/howdahctl.fish
/usr/share/howdahctl
/usr/share/zsh/site-functions/_howdahctl
%doc /usr/share/man/man1/howdahctl.1.gz
%license /usr/share/licenses/howdahctl
