def quote(text, safe='/'):
    keeps = safe.encode() + b'_.-~'
    return ''.join(chr(b) if chr(b).isalnum() and b < 128 or b in keeps else '%%%02X' % b for b in text.encode())
def unquote(text):
    import re
    return re.sub('(%[0-9a-fA-F]{2})+', lambda m: bytes([int(x, 16) for x in m[0].split('%')[1:]]).decode(), text)
def urlencode(values):
    return '&'.join(quote(str(key), '') + '=' + quote(str(value), '').replace('%20', '+') for key, value in dict(values).items())
