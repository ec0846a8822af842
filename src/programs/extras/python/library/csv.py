def reader(lines, delimiter=',', **rest):
    for line in lines:
        row, cell, quoted, text = [], '', False, line.rstrip('\r\n')
        for c in text:
            if c == '"':
                quoted = not quoted
            elif c == delimiter and not quoted:
                row.append(cell)
                cell = ''
            else:
                cell += c
        yield row + [cell] if text else []
class DictReader:
    def __init__(self, lines, fieldnames=None, **named):
        self._rows = reader(lines, **named)
        self.fieldnames = fieldnames or next(self._rows)
    def __iter__(self):
        for row in self._rows:
            if row:
                yield dict(zip(self.fieldnames, row))
class writer:
    def __init__(self, file, delimiter=',', **rest):
        self._file, self._delimiter = file, delimiter
    def writerow(self, row):
        cells = ['"%s"' % str(cell).replace('"', '""') if any(c in str(cell) for c in (self._delimiter, '"', '\n')) else str(cell) for cell in row]
        self._file.write(self._delimiter.join(cells) + '\r\n')
    def writerows(self, rows):
        for row in rows:
            self.writerow(row)
