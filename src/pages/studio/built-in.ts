import { labs, read } from 'virtual:labs';
import { Catalogue } from '../../lab/catalogue';

/** The labs that a draft may begin after. */
export const builtIn = new Catalogue({ labs, read });

export const find = (id: string) => builtIn.lab(id);
