# shellcheck shell=sh
# HOST PORT URL-HOST METHOD TARGET PYTHON: sends one HTTPS request with curl, Python or openssl. PYTHON is the text of send_https.py.
#
# Input: header lines, an empty line, the body on one line, the authority. The authority goes to the senders on descriptor 3, so
# that no file is needed. The python code does not ask for RFC 5280's finer points, because pgBackRest does not.
host=$1 port=$2 at=$3 method=$4 target=$5 python=$6
export LC_ALL=C
unset CURL_CA_BUNDLE SSL_CERT_FILE SSL_CERT_DIR
cr=$(printf '\r')
headers='' raw='' body=''
while IFS= read -r line && [ -n "$line" ]; do
    headers="$headers$line
"
    raw="$raw$line$cr
"
done
IFS= read -r body || true
ca=$(cat)

request() {
    printf '%s %s HTTP/1.1\r\n%sConnection: close\r\nContent-Length: %s\r\n\r\n%s' "$method" "$target" "$raw" "${#body}" "$body"
}

if command -v curl >/dev/null 2>&1; then
    set -- -q -sS -i --http1.1 --noproxy '*' --path-as-is --connect-timeout 5 --max-time 15 -X "$method" -H @-
    [ -z "$body" ] || set -- "$@" --data-binary "$body"
    [ -z "$ca" ] || set -- "$@" --cacert /dev/fd/3 --capath /dev/null
    printf '%s' "$headers" | curl "$@" "https://$at:$port$target" 3<<END
$ca
END
elif command -v python3 >/dev/null 2>&1; then
    request | timeout -k 1 20 python3 -c "$python" "$host" "$port" 3<<END
$ca
END
elif command -v openssl >/dev/null 2>&1; then
    case $host in
        *:* | *[0-9].[0-9]*.[0-9]*.[0-9]*) set -- -verify_ip "$host" ;;
        *) set -- -verify_hostname "$host" -servername "$host" ;;
    esac
    [ -z "$ca" ] || set -- "$@" -CAfile /dev/fd/3 -no-CApath -no-CAstore
    request | timeout -k 1 20 openssl s_client -quiet -verify_return_error -connect "$at:$port" "$@" 3<<END
$ca
END
else
    exit 96
fi
