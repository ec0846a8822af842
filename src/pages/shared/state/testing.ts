/** Web storage that refuses to grow beyond a quota, as a browser's does. Its items are its own properties. */
export class LimitedStorage {
  #quota = Infinity;

  /** From now on, only this many more characters fit. */
  leaveRoom(characters: number): void {
    this.#quota = sizeOf(this) + characters;
  }

  getItem(key: string): string | null {
    return Object.hasOwn(this, key) ? String(Reflect.get(this, key)) : null;
  }

  setItem(key: string, text: string): void {
    if (sizeOf({ ...this, [key]: text }) > this.#quota) throw new DOMException('full', 'QuotaExceededError');
    Reflect.set(this, key, text);
  }

  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

const sizeOf = (items: object) => Object.entries(items).reduce((sum, [key, text]) => sum + key.length + text.length, 0);
