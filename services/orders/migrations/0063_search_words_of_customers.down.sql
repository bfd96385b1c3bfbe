-- The next change of a customer computes their words again.
SELECT;
