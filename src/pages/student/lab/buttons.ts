/** `main` is what to do now. `plain` has its place but isn't due yet, and `quiet` goes below either. */
export const BUTTONS = { main: 'button large primary', plain: 'button large', quiet: 'quiet-button' };
