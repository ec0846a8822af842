import { base32Encoding } from './base-encoding';
import { encoder } from './encoder';

export const base32 = encoder(base32Encoding);
