#!/bin/sh
# Prints the URL of the remote that repo_remote chooses in the repository $1, or nothing.
set -e
cd "$1"
branch=$(git branch --show-current)
name=$(git config "branch.$branch.remote") || name=origin
git remote get-url -- "$name" || true
