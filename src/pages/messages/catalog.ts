import type { Language } from '../../text/translated';

/**
 * The interface text of one panel or page in every language. Declare it as `Catalog<typeof en>`, so that the compiler
 * rejects a Korean translation with a missing key.
 */
export type Catalog<Messages> = Readonly<Record<Language, Messages>>;
