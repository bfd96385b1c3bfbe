UPDATE shop_settings SET settings = settings #- '{theme,heading_font_url}' #- '{theme,text_font_url}' #- '{theme,bold_font_url}';
DROP TABLE fonts;
