def copy(value):
    return value.copy() if isinstance(value, (list, dict, set)) else value
def deepcopy(value):
    if isinstance(value, dict):
        return {key: deepcopy(item) for key, item in value.items()}
    if isinstance(value, (list, tuple, set)):
        return type(value)([deepcopy(item) for item in value])
    return value
