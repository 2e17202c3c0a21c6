// A file of its own, so that the program loads the grammars on demand, and contains only the common ones.
import { common, createLowlight } from 'lowlight';

export const lowlight = createLowlight(common);
