# Builds a tag of "mvn release:prepare", which has run the default tests. It needs no secret: see RELEASING.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write
  packages: write

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
      - name: Build the archives and checksums
        run: |
          mvn -B -ntp package -Dmaven.test.skip
          mkdir -p target/release
          # This fails if the tag is not the version of the POM.
          cp distribution/target/*-"${GITHUB_REF_NAME#v}"{.tar.gz,.zip,-src.tar.gz,-image.tar}{,.sha512} target/release
      - name: Build the console's image
        run: |
          version=${GITHUB_REF_NAME#v}
          tar -xpzf "target/release/client-metrics-$version.tar.gz" -C target
          docker build -f examples/kubernetes/Dockerfile -t "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/client-metrics:$version" \
            "target/client-metrics-$version"
      - name: Push both images
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker push "$registry/client-metrics:$version"
          skopeo copy "oci-archive:target/release/kafka-client-telemetry-$version-image.tar" \
            "docker://$registry/kafka-client-telemetry:$version"
      - name: Attach the archives to a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/release/* --draft --verify-tag --title "${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
