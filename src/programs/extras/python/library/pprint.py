import json
def pformat(value, width=80, indent=1):
    text = repr(value)
    if len(text) <= width or not isinstance(value, (list, dict)):
        return text
    if isinstance(value, dict):
        parts = ['%r: %s' % (key, pformat(value[key], width)) for key in sorted(value)]
        return '{' + ',\n '.join(parts) + '}'
    return '[' + ',\n '.join(pformat(item, width) for item in value) + ']'
def pprint(value, **named):
    print(pformat(value, **named))
