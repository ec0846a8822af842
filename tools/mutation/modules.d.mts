export const MODULES: Readonly<Record<string, { readonly sources: string[]; readonly tests: string[] }>>;
