# shellcheck shell=sh
# allow PAGES: lets the kernel allocate that many huge pages on demand.
# remove FILE: removes that file of sysctl.d, and returns to the value of the others.
setting=/proc/sys/vm/nr_overcommit_hugepages
if [ "$1" = remove ]; then
    echo 0 >"$setting" || :
    rm -f "$2"
    /usr/lib/systemd/systemd-sysctl --prefix=/vm/nr_overcommit_hugepages || :
elif ! echo "$2" >"$setting"; then
    echo "The kernel cannot allocate huge pages on demand. It needs hugetlbfs, and a default page size below 1 GB." >&2
    exit 1
fi
