#!/usr/bin/env bash
# Installs the programs of checks.py into the folder $1: nothing outside of it but Debian packages. It needs Node.js 26.
# Programs from PyPI and npm are pinned here, sqlx in checks.py. The Debian release fixes the others; docs/clients.md shows Debian 12.
# After changing a version, raise the number in `done-9`, so that existing folders are updated.
set -euo pipefail
into="$1"
mkdir -p "$into"
cd "$into"
[ -f done-9 ] && exit 0

missing=()
needs() { command -v "$1" > /dev/null || missing+=("$2"); }
needs psql postgresql-client
needs isql unixodbc
needs java default-jdk-headless
needs openssl openssl
needs Rscript r-base-core
needs ruby ruby
needs go golang-go
needs pgbouncer pgbouncer
needs pdftotext poppler-utils
# Released tables are read in a PostgreSQL that the server starts: its programs are enough, and no server of Debian's.
[ -n "$(ls /usr/lib/postgresql/*/bin/initdb 2> /dev/null)" ] || missing+=(postgresql)
for package in libreoffice-base libreoffice-calc libreoffice-sdbc-postgresql python3-uno r-cran-rpostgresql r-cran-dbplyr ruby-sequel ruby-pg golang-github-jackc-pgx-v4-dev python3-qgis; do
    dpkg -s "$package" > /dev/null 2>&1 || missing+=("$package")
done
dpkg -s odbc-postgresql > /dev/null 2>&1 || missing+=(odbc-postgresql)
if [ "${#missing[@]}" -gt 0 ]; then
    apt-get install --yes --no-install-recommends "${missing[@]}"
fi
python3 -m venv now
now/bin/pip install --quiet 'psycopg[binary]==3.3.11' psycopg2-binary==2.9.13 asyncpg==0.32.0 pg8000==1.31.8 \
    sqlalchemy==2.1.10 adbc-driver-postgresql==1.13.0 adbc-driver-flightsql==1.13.0 adbc-driver-manager==1.13.0 \
    pyarrow==27.0.0 polars==2.2.0 connectorx==0.4.6 pgcli==4.7.1 duckdb==1.5.5 duckdb-extension-postgres-scanner==1.5.5 \
    'ibis-framework[postgres]==12.0.0' packaging==26.4 requests==2.34.2 jsonschema==4.26.0 pyyaml==6.0.5 django==5.2.20 \
    pyspark==4.3.0
# What Superset 6.1 has.
python3 -m venv old
old/bin/pip install --quiet sqlalchemy==1.4.54 psycopg2-binary==2.9.13
npm init --yes > /dev/null 2>&1
npm install --silent --save-exact pg@8.23.1 pg-cursor@2.22.1 postgres@4.3.0
apt-get download libpostgresql-jdbc-java
dpkg -x libpostgresql-jdbc-java_*.deb jdbc
python3 -m venv dbt
dbt/bin/pip install --quiet dbt-core==1.9.8 dbt-postgres==1.9.1 protobuf==5.29.6
python3 -m venv sdmx
sdmx/bin/pip install --quiet sdmx1==2.28.0 'pysdmx[all]==1.21.0'
python3 -m venv api
api/bin/pip install --quiet openapi-python-client==0.29.1 schemathesis==4.32.5
python3 -m venv pgadmin
pgadmin/bin/pip install --quiet pgadmin4==9.18
python3 -m venv superset
superset/bin/pip install --quiet apache-superset==6.1.0 flask-caching==2.3.1 cachetools==8.0.5 psycopg2-binary==2.9.13
touch done-9
