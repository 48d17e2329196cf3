# Corrects the PATH of Git Bash; sourced by windows.sh, and before each step of the workflow.
# shellcheck shell=bash

# Git Bash puts Git's DLLs first on the PATH, and the compiler needs its own DLLs of the same names.
# Python stays in front, because the compiler's folder may have another.
PATH=$(type -P python gcc | sed 's|/[^/]*$|:|' | tr -d '\n' || true)$PATH
