# shellcheck shell=bash
# The host "stores": SeaweedFS (S3), Azurite (Azure Blob) and an SFTP server. Only `lab stores` creates it.
# SPDX-License-Identifier: MIT

# The name of the host, of its tree, and in its certificate.
readonly LAB_STORES=stores
readonly STORES_SEAWEEDFS=seaweedfs=4.18
readonly STORES_AZURITE=azurite@3.35.0 # later releases require Node.js 22
readonly STORES_S3_PORT=8333 STORES_AZURE_PORT=10000 STORES_SFTP_PORT=2222
# The name of the bucket, of the Azure account and its container, and of the SFTP user.
readonly STORES_ACCOUNT=howdah
readonly STORES_SFTP_HOME=/srv/sftp

stores_recipe() { printf 'nodejs %s %s' "$STORES_SEAWEEDFS" "$STORES_AZURITE" && cat "$LAB_SOURCE/files/layer-setup" "$TREES/base-13.recipe"; }

# stores_build PATH: the layer, on this machine's own network
stores_build() {
    local program opt=$1.new/opt/stores
    for program in micromamba npm; do
        command -v "$program" >/dev/null && continue
        say "The stores require $program. Run tests/lab/install-deps stores; install micromamba from conda-forge."
        return 1
    done
    tree_build_layer 13 "$1" nodejs || return
    mkdir -p "$opt/azurite"
    "$LAB_SOURCE/outside" micromamba create -q -y -p "$opt/conda" -c conda-forge --override-channels "$STORES_SEAWEEDFS" || return
    install -m 0755 "$opt/conda/bin/weed" "$opt/weed" || return # statically linked
    rm -rf "$opt/conda"
    "$LAB_SOURCE/outside" npm install --prefix "$opt/azurite" --ignore-scripts --no-audit --no-fund --loglevel error "$STORES_AZURITE"
}

# An account SAS with all permissions on blobs.
stores_azure_sas() {
    local expiry=2099-01-01T00:00:00Z version=2019-12-12 signature
    signature=$(printf '%s\n' "$STORES_ACCOUNT" rwdlac b sco '' "$expiry" '' https "$version" |
        openssl dgst -sha256 -mac HMAC -macopt "hexkey:$(base64 -d "$ACCESS/stores-azure-key" | od -An -v -tx1 | tr -d ' \n')" -binary | base64)
    printf 'sv=%s&ss=b&srt=sco&sp=rwdlac&se=%s&spr=https&sig=%s\n' "$version" "${expiry//:/%3A}" "$(sed 's/+/%2B/g; s,/,%2F,g; s/=/%3D/g' <<<"$signature")"
}

stores_credentials() (
    umask 077
    if ! openssl verify -CAfile "$CA/ca.crt" "$CA/stores.crt" >/dev/null 2>&1; then
        openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$LAB_STORES" -keyout "$CA/stores.key" -out "$CA/stores.csr" 2>/dev/null
        printf 'subjectAltName=DNS:%s\nextendedKeyUsage=serverAuth\n' "$LAB_STORES" >"$CA/stores.ext"
        openssl x509 -req -in "$CA/stores.csr" -CA "$CA/ca.crt" -CAkey "$CA/ca.key" -CAcreateserial -days 3650 -extfile "$CA/stores.ext" \
            -out "$CA/stores.crt" 2>/dev/null
    fi
    [ -s "$ACCESS/stores-s3-key" ] || printf 'LAB%s\n' "$(openssl rand -hex 8 | tr a-f A-F)" >"$ACCESS/stores-s3-key"
    [ -s "$ACCESS/stores-s3-secret" ] || openssl rand -hex 20 >"$ACCESS/stores-s3-secret"
    [ -s "$ACCESS/stores-azure-key" ] || openssl rand -base64 48 >"$ACCESS/stores-azure-key"
    stores_azure_sas >"$ACCESS/stores-azure-sas"
    [ -s "$ACCESS/stores-sftp-key" ] || ssh-keygen -q -t ed25519 -N '' -C howdah-lab-sftp -f "$ACCESS/stores-sftp-key"
)

# stores_unit ROOT NAME: enables the service "store-NAME"; the lines of its [Service] section are on standard input.
stores_unit() {
    local units=$1/etc/systemd/system
    mkdir -p "$units/multi-user.target.wants"
    { printf '[Unit]\nDescription=Backup store (%s)\nAfter=network.target\n\n[Service]\nRestart=on-failure\nTimeoutStopSec=5\n' "$2" && cat; } >"$units/store-$2.service"
    ln -sf "../store-$2.service" "$units/multi-user.target.wants/"
}

# stores_write_files ROOT
stores_write_files() {
    local root=$1 etc=$1/etc/stores
    install -d -m 0700 "$etc"
    cp "$CA"/stores.{crt,key} "$etc/"

    printf '{"identities": [{"name": "lab", "credentials": [{"accessKey": "%s", "secretKey": "%s"}], "actions": ["Admin", "Read", "List", "Write"]}]}\n' \
        "$(cat "$ACCESS/stores-s3-key")" "$(cat "$ACCESS/stores-s3-secret")" >"$etc/s3.json"
    stores_unit "$root" s3 <<UNIT
StateDirectory=store-s3
ExecStart=/opt/stores/weed server -dir=/var/lib/store-s3 -ip=127.0.0.1 -master.peers=none -master.telemetry=false -master.volumeSizeLimitMB=1024 \\
    -volume.max=64 -volume.preStopSeconds=0 -s3 -s3.ip.bind=0.0.0.0 -s3.port=$STORES_S3_PORT -s3.port.iceberg=0 -s3.config=/etc/stores/s3.json \\
    -s3.cert.file=/etc/stores/stores.crt -s3.key.file=/etc/stores/stores.key
UNIT

    printf 'AZURITE_ACCOUNTS=%s:%s\n' "$STORES_ACCOUNT" "$(cat "$ACCESS/stores-azure-key")" >"$etc/azure.env"
    stores_unit "$root" azure <<UNIT
StateDirectory=store-azure
EnvironmentFile=/etc/stores/azure.env
ExecStart=/usr/bin/node /opt/stores/azurite/node_modules/.bin/azurite-blob --location /var/lib/store-azure --blobHost 0.0.0.0 \\
    --blobPort $STORES_AZURE_PORT --cert /etc/stores/stores.crt --key /etc/stores/stores.key --disableProductStyleUrl --disableTelemetry --silent
UNIT

    chroot "$root" useradd --create-home --home-dir "$STORES_SFTP_HOME" --password '*' --shell /usr/sbin/nologin "$STORES_ACCOUNT"
    install -m 0644 "$ACCESS/stores-sftp-key.pub" "$root/etc/ssh/sftp_authorized_keys"
    cat >"$etc/sshd_config" <<CONF
Port $STORES_SFTP_PORT
PidFile none
AllowUsers $STORES_ACCOUNT
AuthorizedKeysFile /etc/ssh/sftp_authorized_keys
AuthenticationMethods publickey
# Tests log in with wrong keys on purpose.
PerSourcePenalties no
DisableForwarding yes
Subsystem sftp internal-sftp
ForceCommand internal-sftp
CONF
    stores_unit "$root" sftp <<UNIT
ExecStartPre=mkdir -p /run/sshd
ExecStart=/usr/sbin/sshd -D -e -f /etc/stores/sshd_config
UNIT
}

# stores_put PORT: sends a PUT request whose curl options are on standard input. 409 means that the object exists.
stores_put() {
    [[ $(curl -s -o /dev/null -m 10 -w '%{http_code}' --cacert "$CA/ca.crt" --noproxy '*' --resolve "$LAB_STORES:$1:$(host_address "$LAB_STORES")" \
        -X PUT -H 'Content-Length: 0' --config -) =~ ^(200|201|409)$ ]]
}

stores_create_bucket() {
    stores_put "$STORES_S3_PORT" <<CONF
url = "https://$LAB_STORES:$STORES_S3_PORT/$STORES_ACCOUNT"
aws-sigv4 = "aws:amz:$LAB_S3_REGION:s3"
user = "$(cat "$ACCESS/stores-s3-key"):$(cat "$ACCESS/stores-s3-secret")"
header = "x-amz-content-sha256: $(sha256sum </dev/null | cut -d ' ' -f 1)"
CONF
}

stores_create_container() {
    stores_put "$STORES_AZURE_PORT" <<<"url = \"https://$LAB_STORES:$STORES_AZURE_PORT/$STORES_ACCOUNT/$STORES_ACCOUNT?restype=container&$(cat "$ACCESS/stores-azure-sas")\""
}

# A service that a test has stopped is not waited for.
stores_wait() {
    local each
    for each in s3:stores_create_bucket azure:stores_create_container; do
        [ "$(host_inside "$LAB_STORES" systemctl is-active "store-${each%:*}")" != inactive ] || continue
        retry 120 "${each#*:}" || die "store-${each%:*} does not respond; see: lab exec $LAB_STORES journalctl -u store-${each%:*}"
    done
}

stores_json() {
    host_exists "$LAB_STORES" || { printf null && return; }
    local ca=$ACCESS/s3-ca.crt
    # pgBackRest negotiates the ECDSA host key, and reports a mismatch if it knows only the Ed25519 key.
    json_object state "$(host_state "$LAB_STORES")" address "$(host_address "$LAB_STORES")" \
        s3: "$(json_object service store-s3 endpoint "$LAB_STORES" port: "$STORES_S3_PORT" bucket "$STORES_ACCOUNT" region "$LAB_S3_REGION" \
            uri_style path ca_file "$ca" key "$(cat "$ACCESS/stores-s3-key")" secret_file "$ACCESS/stores-s3-secret")" \
        azure: "$(json_object service store-azure endpoint "$LAB_STORES" port: "$STORES_AZURE_PORT" account "$STORES_ACCOUNT" \
            container "$STORES_ACCOUNT" uri_style path ca_file "$ca" key_file "$ACCESS/stores-azure-key" sas_file "$ACCESS/stores-azure-sas")" \
        sftp: "$(json_object service store-sftp host "$LAB_STORES" port: "$STORES_SFTP_PORT" user "$STORES_ACCOUNT" directory "$STORES_SFTP_HOME" \
            host_key "$(cut -d ' ' -f 1,2 "$HOSTS/$LAB_STORES/keys/ssh_host_ecdsa_key.pub")" key_file "$ACCESS/stores-sftp-key")"
}

command_stores() {
    [ $# -eq 0 ] || die_usage 'stores takes no arguments'
    lab_base_up
    tree_need "$LAB_STORES"
    stores_credentials
    host_exists "$LAB_STORES" || host_create "$LAB_STORES" "$LAB_STORES" 0
    host_attach "$LAB_STORES"
    hosts_write_names
    access_write
    lab_boot "$LAB_STORES"
    host_inside "$LAB_STORES" systemctl start store-s3 store-azure store-sftp
    stores_wait
}
