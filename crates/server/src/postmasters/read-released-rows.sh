#!/bin/sh
# Prints the rows of one stream for file_fdw; feed.rs explains the exchange. Arguments: database, stream.
pipe="../rows-$$"
if [ -e "$pipe" ]; then rm "$pipe"; fi
mkfifo "$pipe" || exit
echo "$$ $2" >> "../requests-$1" || exit
cat "$pipe" || exit
if [ -x "$pipe" ]; then kill "$PPID"; fi
if [ -e "$pipe" ]; then rm "$pipe"; exit 1; fi
