/** The Ctrl key of a touch screen, which applies to the next letter. */
export class StickyControl {
  isHeld = false;
  onUsed: () => void = () => {};

  apply(typed: string): string {
    if (!this.isHeld || !/^[a-z[\\\]^_@ ]$/i.test(typed)) return typed;
    this.isHeld = false;
    this.onUsed();
    return String.fromCharCode(typed.toUpperCase().charCodeAt(0) & 0x1f);
  }
}
