CREATE TABLE dispute_revision (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    revision  uuid    NOT NULL DEFAULT gen_random_uuid()
);
COMMENT ON TABLE dispute_revision IS 'Replaced by each change of a dispute. It is random, so that none repeats after a restore';
INSERT INTO dispute_revision DEFAULT VALUES;

CREATE FUNCTION revise_disputes() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    UPDATE dispute_revision SET revision = DEFAULT;
    RETURN NULL;
END $$;
CREATE TRIGGER disputes_revise AFTER INSERT OR UPDATE OF status OR DELETE ON disputes
    FOR EACH ROW EXECUTE FUNCTION revise_disputes();
