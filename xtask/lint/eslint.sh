#!/usr/bin/env bash
# Makes a folder with ESLint.
set -euo pipefail
npm install --prefix "${1:?the folder to make}" --loglevel error --no-audit --no-fund --ignore-scripts \
    eslint@9.39.5 @eslint/js@9.39.5 globals@17.15.1
