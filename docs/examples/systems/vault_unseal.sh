# Initializes a new Vault, unseals it, and succeeds once it is active. Arguments: its URL, and a file for its keys.
set -e
test -s "$2" || curl -sf -d '{"secret_shares": 1, "secret_threshold": 1}' "$1/v1/sys/init" > "$2"
jq '{key: .keys[0]}' "$2" | curl -sf -d @- "$1/v1/sys/unseal"
curl -sf "$1/v1/sys/health"
