import random
def uuid4():
    digits = ''.join('%x' % random.randrange(16) for _ in range(32))
    return '-'.join([digits[:8], digits[8:12], '4' + digits[13:16], '89ab'[random.randrange(4)] + digits[17:20], digits[20:]])
