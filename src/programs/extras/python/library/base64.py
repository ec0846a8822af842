import _system
b64encode, b64decode = _system.base64, _system.unbase64
