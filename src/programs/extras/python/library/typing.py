Any = Optional = Union = List = Dict = Tuple = Set = Callable = Iterable = Iterator = Sequence = Type = object
