/** What hunts keep for later ones: findings, useful episodes and coverage (docs/corpus.md). */
package hunt.corpus;
