# Makes the certificates and revocation lists of certificates.rs in the current folder.
: > index
cat > ca.cnf << END
[ca]
default_ca = own
[own]
database = index
new_certs_dir = .
rand_serial = yes
serial = serial
unique_subject = no
default_md = sha256
default_days = 9
default_crl_days = 9
policy = names
[names]
commonName = supplied
END

as() { by=$1; shift; openssl ca -config ca.cnf -batch -notext -cert "$by.crt" -keyfile "$by.key" "$@"; }

# NAME SIGNER COMMON_NAME EXTENSIONS [OPTION...]
certificate() {
    name=$1 signer=$2
    openssl req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout "$name.key" -subj "/CN=$3" -out request
    echo "$4" | tr ' ' '\n' > extensions
    shift 4
    as "$signer" -in request -extfile extensions -out "$name.crt" "$@"
}

authority=basicConstraints=critical,CA:TRUE plain=basicConstraints=CA:FALSE named=subjectAltName=DNS:db.own.test
certificate root root root $authority -selfsign
certificate old old old $authority -selfsign -startdate 20200101000000Z -enddate 20210101000000Z
certificate pinned pinned pinned $plain -selfsign
certificate narrow narrow narrow "$authority nameConstraints=critical,permitted;DNS:other.test" -selfsign
certificate middle root middle $authority

certificate server root db $named
certificate wildcard root db 'subjectAltName=DNS:*.own.test'
certificate address root 127.0.0.1 $plain
certificate elsewhere root db.own.test subjectAltName=DNS:other.test
certificate client root db "$named extendedKeyUsage=clientAuth"
certificate revoked root db $named
for signer in old pinned narrow middle; do certificate "of_$signer" $signer db.own.test $plain; done
cat middle.crt >> of_middle.crt

as root -revoke revoked.crt
as root -revoke middle.crt
mkdir lists
for signer in root middle; do as $signer -gencrl -out lists/$signer.crl; done
cat lists/*.crl > both.crl
openssl rehash lists

# The users `certified` and `secret` sign in with a certificate and with a password.
certificate user middle certified $plain
cat middle.crt >> user.crt
openssl pkey -in user.key -aes256 -passout pass:sesame -out locked.key
openssl pkey -in user.key -outform DER -out der.key
mkdir -p home/.postgresql
for kind in crt key; do cp -p user.$kind home/.postgresql/postgresql.$kind; done
cp user.key open.key
chmod 644 open.key
cat > pg_hba.conf << END
local all all trust
hostssl all certified 127.0.0.1/32 cert
host all secret 127.0.0.1/32 scram-sha-256
hostnossl all plain 127.0.0.1/32 trust
host all quorate 127.0.0.1/32 trust
END
