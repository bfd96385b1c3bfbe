CREATE OR REPLACE FUNCTION fold_text(text text) RETURNS text IMMUTABLE STRICT PARALLEL RESTRICTED LANGUAGE plpgsql AS $$
BEGIN
    IF octet_length(text) > length(text) THEN
        text := regexp_replace(normalize(translate(text, '™®©℠', '    '), NFKD),
            '[\u0300-\u036F\u0591-\u05BD\u05BF\u05C1\u05C2\u05C7\u064B-\u065F\u0670\u1AB0-\u1AFF\u1DC0-\u1DFF]', '', 'g');
        text := normalize(text, NFC);
    END IF;
    IF octet_length(text) > length(text) THEN
        text := translate(text,
            'ØøŁłĐđÐðĦħŦŧıƏΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩςАБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЂЄЅІЈЉЊЋЏҐ',
            'oollddddhhttiəαβγδεζηθικλμνξοπρστυφχψωσабвгдежзиклмнопрстуфхцчшщъыьэюяђєѕіјљњћџґ');
        text := replace(replace(replace(replace(replace(replace(replace(replace(text,
            'ß', 'ss'), 'ẞ', 'ss'), 'æ', 'ae'), 'Æ', 'ae'), 'œ', 'oe'), 'Œ', 'oe'), 'þ', 'th'), 'Þ', 'th');
    END IF;
    -- ASCII first: a Turkish locale would turn I into a dotless i.
    RETURN lower(lower(text COLLATE "C") COLLATE "default");
END $$;
