# Downloads a JDK and JBang for the first start. Sourced by ./jbang.

# Of the user's configuration, curl and wget get only the settings that say how to reach a server: proxies,
# certificates, credentials and addresses. Any other setting might change what is written, or where.
curl_settings() {
  local file names='[a-z-]*proxy|socks|ca-?(cert|path|native)|cert|crlfile|key|pass|pinnedpubkey|insecure|ssl|tls|ciphers'
  names+='|user|netrc|header|oauth2|anyauth|digest|negotiate|ntlm|resolve|connect-to|interface|ipv[46]'
  for file in ${CURL_HOME:+"$CURL_HOME/.curlrc"} ${XDG_CONFIG_HOME:+"$XDG_CONFIG_HOME"/{,.}curlrc} "$home"/{.,.config/}curlrc; do
    [ -r "$file" ] || continue
    grep -E "^[[:space:]]*((--)?($names)|-[xUEuH]|-[kn46]+[[:space:]]*$)" "$file"
    return
  done
}

wget_settings() {
  local file=${WGETRC:-$home/.wgetrc} names='proxy|cert|ca.?dir|crl|key|secure|ciphers|user|passw|netrc|auth|inet|family|bind'
  [ ! -r "$file" ] || grep -Ei "^[[:space:]]*([a-z_-]*($names)|header)" "$file"
}

fetch_url() { # URL FILE; standard output is not the client's, since callers return a path there
  if command -v curl >/dev/null; then
    curl_settings |
      curl -q --config - --fail --location --silent --show-error --connect-timeout 15 --speed-time 60 --output "$2" "$1"
  else
    (umask 077; wget_settings >"$2.wgetrc") # wget reads no pipe
    WGETRC=$2.wgetrc wget -q -t 1 -T 60 -O "$2" "$1"
  fi >&2
}

fetch_with_retries() { # URL FILE; with JBang's own variables and their defaults
  local retry=0 pause
  until fetch_url "$1" "$2"; do
    [ $retry -lt "${JBANG_DOWNLOAD_RETRY:-5}" ] || return 1
    pause=${JBANG_DOWNLOAD_RETRY_DELAY:-0}
    [ "$pause" -gt 0 ] || pause=$((1 << retry))
    echo "jbang: the download failed; trying again in $pause s" >&2
    sleep "$pause"
    retry=$((retry + 1))
  done
}

sha256_of() { # FILE
  local line
  if command -v sha256sum >/dev/null; then line=$(sha256sum <"$1"); else line=$(shasum -a 256 <"$1"); fi
  echo "${line%% *}"
}

remove_killed_downloads() { # FOLDER
  local scratch
  for scratch in "$1"/.casebook-download.*; do kill -0 "${scratch##*.}" 2>/dev/null || rm -rf "$scratch"; done
}

# install_archive NAME URL CHECKSUM_SUFFIX MEMBER TARGET REMEDY
# Downloads a tar archive, verifies it, and renames MEMBER, a path below its top folder, to TARGET.
# So TARGET is either complete or absent, whenever the download is interrupted.
install_archive() (
  name=$1 url=$2 suffix=$3 member=$4 target=$5 remedy=$6
  shown=${url/:\/\/*@/://} # without a password
  scratch=${target%/*}/.casebook-download.$$
  command -v curl >/dev/null || command -v wget >/dev/null || fail "cannot download $name without curl or wget. $remedy"
  echo "jbang: downloading $name (once) from $shown to $target" >&2
  remove_killed_downloads "${target%/*}"
  trap 'rm -rf "$scratch"' EXIT
  mkdir -p "$scratch/unpacked" || fail "cannot write to ${target%/*}. $remedy"

  # The checksum comes first and is not retried, so that a machine without network fails at once.
  fetch_url "$url$suffix" "$scratch/checksum" || fail "cannot download $shown$suffix. $remedy"
  fetch_with_retries "$url" "$scratch/archive" || fail "cannot download $shown. $remedy"
  read -r expected _ <"$scratch/checksum"
  actual=$(sha256_of "$scratch/archive")
  [ -n "$actual" ] && [ "$actual" = "${expected%$'\r'}" ] ||
    fail "$shown has the SHA-256 '$actual', which is not the published one. Nothing was installed. $remedy"

  tar -xf "$scratch/archive" -C "$scratch/unpacked" --strip-components=1 --no-same-owner &&
    [ -e "$scratch/unpacked$member" ] || fail "$shown is no archive of $name. $remedy"
  [ -e "$target" ] || mv "$scratch/unpacked$member" "$target" # unless another first start was faster
)

download_jdk() { # into the folder where JBang keeps the JDK of that version; sets $jdk
  local os= arch= member= url major remedy="Install a JDK $jdk_major or newer, and put it on the PATH or set JAVA_HOME."
  case $(uname -s) in
    Linux) if [ -f /etc/alpine-release ]; then os=alpine-linux; else os=linux; fi ;;
    Darwin) os=mac member=/Contents/Home ;;
  esac
  case $(uname -m) in
    x86_64 | amd64) arch=x64 ;;
    aarch64 | arm64) arch=aarch64 ;;
    ppc64le | s390x | riscv64) arch=$(uname -m) ;;
  esac
  if [ -n "${CASEBOOK_JDK_URL:-}" ]; then url=$CASEBOOK_JDK_URL
  elif [ "${JBANG_JDK_VENDOR:-temurin}" != temurin ]; then fail "only Temurin can be downloaded, and JBANG_JDK_VENDOR names another JDK. $remedy"
  elif [ -z "$os" ] || [ -z "$arch" ]; then fail "there is no Temurin to download for $(uname -sm). $remedy"
  else
    url=https://github.com/adoptium/temurin$jdk_major-binaries/releases/download/jdk-${temurin_release/+/%2B}
    url=$url/OpenJDK${jdk_major}U-jdk_${arch}_${os}_hotspot_${temurin_release/+/_}.tar.gz
  fi
  jdk=$jbang_cache/jdks/$jdk_major
  [ ! -e "$jdk" ] || fail "$jdk is no JDK $jdk_major. Remove it, so that one can be downloaded. $remedy"
  install_archive "Temurin $jdk_major" "$url" .sha256.txt "$member" "$jdk" "$remedy" || exit
  is_usable_jdk "$jdk" || { rm -rf "$jdk"; fail "the download is no JDK $jdk_major or newer. $remedy"; }
}

download_jbang() { # prints the path of its jar
  local tag=$jbang_version url
  case $tag in *[!0-9.]*) ;; *) tag=v$tag ;; esac # a tag such as early-access has no prefix
  url=${JBANG_DOWNLOAD_URL:-${JBANG_DOWNLOAD_BASEURL:-https://github.com/jbangdev/jbang/releases}/download/$tag/jbang.tar}
  install_archive JBang "$url" .sha256 /bin/jbang.jar "$boot_dir/jbang.jar" "Install jbang or mvn, and put it on the PATH." &&
    printf %s "$boot_dir/jbang.jar"
}

resolve_jbang() { # with Maven, which knows the user's mirrors; prints the path of its jar
  local class_path
  echo "jbang: fetching JBang $jbang_version with Maven (once), into its local repository" >&2
  # This plugin needs far fewer downloads than the dependency plugin.
  cat >"$boot_dir/pom.$$" <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>boot</groupId><artifactId>jbang</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies><dependency>
    <groupId>dev.jbang</groupId><artifactId>jbang-cli</artifactId><version>$jbang_version</version><classifier>all</classifier>
    <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
  </dependency></dependencies>
  <build><plugins><plugin>
    <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.0</version>
    <configuration><executable>echo</executable><arguments><classpath/></arguments></configuration>
  </plugin></plugins></build>
</project>
POM
  mv -f "$boot_dir/pom.$$" "$boot_dir/pom.xml" # the Maven of another first start may be reading it
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}" \
    build_tool mvn -B -q --strict-checksums -f "$boot_dir/pom.xml" -Dmaven.artifact.threads=16 \
    org.codehaus.mojo:exec-maven-plugin:exec -Dexec.outputFile="$boot_dir/cp.$$" >&2 ||
    fail "Maven could not fetch JBang. Install jbang, and put it on the PATH."
  class_path=$(<"$boot_dir/cp.$$")
  printf %s "${class_path#*:}" # its first entry is the project's own folder
}

fetch_jbang() { # and saves the path of its jar for later starts
  local jar
  mkdir -p "$boot_dir" || fail "cannot create $boot_dir; JBANG_BOOT_DIR names another folder"
  if [ -z "${JBANG_DOWNLOAD_URL:-}${JBANG_DOWNLOAD_BASEURL:-}${JBANG_DOWNLOAD_VERSION:-}" ] && command -v mvn >/dev/null; then
    jar=$(resolve_jbang) || exit
  else
    jar=$(download_jbang) || exit
  fi
  printf %s "$jar" >"$boot_dir/cp.$$" && mv "$boot_dir/cp.$$" "$boot_dir/cp" || exit 3
}
