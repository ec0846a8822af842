/** A shortcut saves work, and changes nothing that happens in a world. A test switches them off to prove that. */
export const shortcuts = { areTaken: true };
