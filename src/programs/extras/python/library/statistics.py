def mean(values):
    values = list(values)
    total = sum(values) / len(values)
    return int(total) if total == int(total) and all(isinstance(v, int) for v in values) else total
def median(values):
    values = sorted(values)
    half = len(values) // 2
    return values[half] if len(values) % 2 else (values[half - 1] + values[half]) / 2
def pstdev(values):
    values = list(values)
    return (sum((v - mean(values)) ** 2 for v in values) / len(values)) ** 0.5
def stdev(values):
    values = list(values)
    return (sum((v - mean(values)) ** 2 for v in values) / (len(values) - 1)) ** 0.5
