import { describe, expect, it } from 'vitest';
import { catches } from './catches';
import { Source } from './source';

const lines = (path: string, text: string) => catches(new Source(path, text)).map(({ line }) => line);

describe('a catch', () => {
  it.each([
    'catch { return 1; }',
    'catch (e) { return 1; }',
    'catch (e) { print(e.message); }',
    'catch (e) { print(String(e)); print(`${e}`); }',
    'catch (e) { throw new Failure("unable to get cib"); }',
    'catch (e) { if (e instanceof FileError) return 1; }',
    'catch (e) { if (e instanceof FileError) return refuse(e); return 1; }',
    'catch (e) { if (!(e instanceof FileError)) return 1; throw e; }',
    'catch (e) { if (e instanceof FileError || e instanceof XmlError) throw e; }',
    'catch (e) { return e instanceof FileError ? refuse(e) : 1; }',
  ])('may not be %s', (text) => {
    expect(lines('src/lab/format/read-lab.ts', `function f() {\ntry { g(); }\n${text} }`)).toEqual([3]);
  });

  it.each([
    'catch (e) { if (e instanceof FileError) return 1; throw e; }',
    'catch (e) { if (!(e instanceof FileError)) throw e; return refuse(e); }',
    'catch (e) { if (!(e instanceof FileError) || e.code !== "ENOENT") throw e; }',
    'catch (e) { if (e instanceof FileError && e.code === "ENOENT") return 1; else throw e; }',
    'catch (e) { throw e instanceof FileError ? new Failure(e.text) : e; }',
    'catch (e) { throw new HandlerError(event, e); }',
    'catch (e) { if (!(e instanceof Interrupted)) pool.failed(task, e); }',
    'catch (e) { failure ??= { error: e }; }',
  ])('may be %s', (text) => {
    expect(lines('src/lab/format/read-lab.ts', `function f() { try { g(); } ${text} }`)).toEqual([]);
  });

  it('may not be a .catch() callback', () => {
    expect(lines('src/lab/format/read-lab.ts', 'open().catch(() => undefined);')).toEqual([1]);
  });
});

it('a catch is unrestricted from the engine upwards', () => {
  expect(lines('src/engine/save.ts', 'try { g(); } catch {}')).toEqual([]);
});
