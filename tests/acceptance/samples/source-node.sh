# SPDX-License-Identifier: Apache-2.0
# As Heroku's getting started with Node: a Procfile, a script that builds, and $PORT.
echo 'web: node index.js' | file site/Procfile
file site/package.json <<'END'
{"name": "site", "scripts": {"build": "echo built >word"}}
END
file site/index.js <<'END'
require('http').createServer((_, answer) => answer.end(require('fs').readFileSync('word'))).listen(process.env.PORT);
END
"$here/../stand-in-images" node
cd site
says built get "$(statemesh deploy . --base-image localhost/stand-in/node)"
