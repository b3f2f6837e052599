# SPDX-License-Identifier: Apache-2.0
# As Fly's Go example: a module whose program is below cmd/ and has its page embedded; it runs in another image than it is built in.
printf 'module example.test/site\n\ngo 1.19\n' | file site/go.mod
echo embedded | file site/cmd/server/page.txt
file site/cmd/server/main.go <<'END'
package main

import (
	_ "embed"
	"net/http"
	"os"
)

//go:embed page.txt
var page []byte

func main() {
	http.ListenAndServe(":"+os.Getenv("PORT"), http.HandlerFunc(func(answer http.ResponseWriter, _ *http.Request) { answer.Write(page) }))
}
END
"$here/../stand-in-images" go node
cd site
says embedded get "$(statemesh deploy . --build-arg CGO_ENABLED=0 --build-image localhost/stand-in/go --base-image localhost/stand-in/node)"
