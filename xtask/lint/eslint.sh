#!/usr/bin/env bash
# Makes a folder with ESLint.
set -euo pipefail
npm install --prefix "${1:?the folder to make}" --loglevel error --no-audit --no-fund --ignore-scripts \
    eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0
