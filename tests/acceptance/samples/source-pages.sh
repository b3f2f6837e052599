# SPDX-License-Identifier: Apache-2.0
# As a site of GitHub Pages: a folder of a repository, by its URL.
echo '<link rel="stylesheet" href="styles/main.css"><h1>documented</h1>' | file manual/docs/index.html
echo 'h1 { color: teal }' | file manual/docs/styles/main.css
(cd manual && commit first)
url=$(statemesh deploy manual --git "file://$work/manual#main:docs")
says documented get "$url"
says 'text/css' get --head "$url/styles/main.css"
