# SPDX-License-Identifier: Apache-2.0
# As Render's Flask example: requirements and an application, without a word on how it is started.
printf 'flask\ngunicorn\n' | file site/requirements.txt
file site/app.py <<'END'
import os
from flask import Flask
app = Flask(__name__)

@app.route("/")
def page():
    return "hello " + os.environ["WHO"]
END
"$here/../stand-in-images" python
cd site
says 'hello sample' get "$(statemesh deploy . --base-image localhost/stand-in/python -e WHO=sample)"
